import os

from django.http import HttpRequest, HttpResponse
from django.urls import path

from shop.models import Row
from shop.worker import queue


def write(request: HttpRequest) -> HttpResponse:
    row = Row.objects.create()
    if os.environ.get("JOBS") == "rq" and row.id % 4 == 0:
        queue.enqueue("shop.jobs.finish", row.id)
    return HttpResponse(f"{row.id} {os.environ['RELEASE']}")


urlpatterns = [path("up", lambda request: HttpResponse("up")), path("write", write)]
