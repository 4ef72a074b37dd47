"""Prints a node's daemon.json, merged with the image's and with the GPUs. docs/rules.md#inside-a-node has the rules."""
import json
import sys

image_file, has_gpu_runtime, *gpus = sys.argv[1:]
image, node = json.load(open(image_file)) if image_file else {}, json.load(sys.stdin)
settings = {**image, **node}
settings.pop("data-root", None)  # backups and restores expect /var/lib/docker
settings.pop("firewall-backend", None)  # an engine with nftables cannot join a swarm
labels = image.get("labels", []) + node["labels"]
settings["labels"] = list({label.partition("=")[0]: label for label in labels}.values())
for key in "registry-mirrors", "insecure-registries":
    if key in settings:
        settings[key] = list(dict.fromkeys(node.get(key, []) + image.get(key, [])))
if node["log-driver"] == "json-file":
    driver = settings["log-driver"] = image.get("log-driver", "json-file")
    defaults = node["log-opts"] if driver == "json-file" else {}
    settings["log-opts"] = {**defaults, **image.get("log-opts", {})}
if gpus:  # as NodeTemplateResolver expects them
    settings.setdefault("node-generic-resources", ["NVIDIA-GPU=" + gpu for gpu in gpus])
if has_gpu_runtime and "nvidia" in settings.setdefault("runtimes", {"nvidia": {"path": "nvidia-container-runtime"}}):
    settings.setdefault("default-runtime", "nvidia")  # services cannot choose a runtime
print(json.dumps(settings))
