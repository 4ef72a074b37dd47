import os
from urllib.parse import urlsplit

database = urlsplit(os.environ.get("DATABASE_URL", "postgres://postgres@db/postgres"))

SECRET_KEY = "only-for-tests"
ALLOWED_HOSTS = ["*"]
INSTALLED_APPS = ["shop"]
ROOT_URLCONF = "shop.web"
USE_I18N = False
TIME_ZONE = "UTC"
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends.postgresql",
        "HOST": database.hostname,
        "NAME": database.path[1:],
        "USER": database.username,
        "PASSWORD": database.password,
        "CONN_MAX_AGE": None,
        # A node that loses its power closes no connection.
        "OPTIONS": {"connect_timeout": 10, "tcp_user_timeout": 10_000, "keepalives_idle": 5, "keepalives_interval": 5},
    }
}
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "handlers": {"errors": {"class": "logging.StreamHandler"}},
    "loggers": {"django.request": {"handlers": ["errors"], "propagate": False}},
}
