-- Runs once, while the volume is empty. The application gets its own login, and never sees the owner's password.
\set password `cat /run/secrets/db_app`
-- Some frameworks create further databases, as Rails does for its cache and its queue.
CREATE ROLE "shop" LOGIN CREATEDB PASSWORD :'password';
CREATE DATABASE "shop" OWNER "shop";
