"""Joins the membership list and follows the configuration, with kazoo and nothing of Quorate's."""
import os
import signal
import threading

from kazoo.client import KazooClient

stopped = threading.Event()
signal.signal(signal.SIGINT, lambda *_: stopped.set())

client = KazooClient(os.environ.get("ZOOKEEPER", "127.0.0.1:2181"))
client.start()
client.create(f"/members/python-{os.getpid()}", ephemeral=True, makepath=True)


@client.DataWatch("/config/greeting")
def print_greeting(data, _stat):
    print("greeting:", (data or b"").decode())


@client.ChildrenWatch("/members")
def print_members(names):
    print("members:", ", ".join(sorted(names)))


stopped.wait()
# Closing the session removes this member at once. After a crash, it goes with the session timeout.
client.stop()
