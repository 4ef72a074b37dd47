# The tag names an image from Debian's packages that behaves like the official one.
FROM wordpress:apiarist
# Each answer names its task.
RUN echo 'Header always set X-Task "${HOSTNAME}"' >/etc/apache2/conf-enabled/task.conf
