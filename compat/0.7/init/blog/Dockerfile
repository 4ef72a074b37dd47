# A tiny application, so that the first deployment works. Replace this file and hello.py with your own.
ARG BASE_IMAGE=python:3.13-slim
FROM ${BASE_IMAGE}
RUN python3 -c 'import psycopg2' 2>/dev/null || pip install --no-cache-dir psycopg2-binary
COPY --chown=65534 hello.py /
USER 65534
ENTRYPOINT ["python3", "-u", "/hello.py"]
CMD ["serve"]
