"""A worker for an SQS queue. A message has a row's number, and the seconds of a long job.

A job takes a second. After SIGTERM the worker does one long job, as if it had just begun that job: the worst case.
"""

import os
import signal
import time
from threading import Event

import django
from django import db
from django.apps import apps


def finish(number: int, outcome: str) -> None:
    """Retries until the database answers. The row then says that an attempt has failed."""
    while True:
        try:
            row = apps.get_model("shop.Row").objects.get(id=number)
            row.finished_by = outcome
            row.save()
        except db.Error as error:
            print(f"job {number}: {error}")
            outcome = "retry"
            db.connection.close()
            time.sleep(1)
        else:
            return


def work() -> None:
    stopping = Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    # This import is slow, and process 1 ignores a signal until it has a handler.
    import boto3

    django.setup()
    sqs = boto3.client("sqs", endpoint_url=os.environ["AWS_ENDPOINT_URL"])
    queue = os.environ["QUEUE_URL"]
    is_last = False
    while not is_last:
        is_last = stopping.is_set()
        for message in sqs.receive_message(QueueUrl=queue, WaitTimeSeconds=5).get("Messages", []):
            number, seconds = map(int, message["Body"].split())
            time.sleep(seconds if is_last else 1)
            finish(number, "stopping" if is_last else os.environ["RELEASE"])
            sqs.delete_message(QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"])


if __name__ == "__main__":
    work()
