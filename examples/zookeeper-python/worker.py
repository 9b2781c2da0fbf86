"""Joins the membership list and follows the configuration, with kazoo and nothing of Quorate's."""
import os
import signal
import threading

from kazoo.client import KazooClient

stopped = threading.Event()
signal.signal(signal.SIGINT, lambda *_: stopped.set())

client = KazooClient(os.environ.get("ZOOKEEPER", "127.0.0.1:2181"))
client.start()
name = f"python-{os.getpid()}"
client.create(f"/members/{name}", ephemeral=True, makepath=True)


@client.DataWatch("/config/greeting")
def print_greeting(data, _stat):
    print("greeting:", (data or b"").decode())


@client.ChildrenWatch("/members")
def print_members(names):
    print("members:", ", ".join(sorted(names)))
    # A long pause ends the session, and with it the node.
    if name not in names and not stopped.is_set():
        client.create_async(f"/members/{name}", ephemeral=True)


stopped.wait()
# Closing the session removes this member at once. After a crash, it goes with the session timeout.
client.stop()
