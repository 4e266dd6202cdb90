"""Drives an agent through the packages serfclient and serfio, and prints the results as one JSON object:
the report that ThirdPartyClientIT expects of a client in any language."""

import asyncio
import json
import socket
import sys
import time

from serfclient import SerfClient
from serfio import Serf
from serfio.transport import Transport

DEADLINE_SECONDS = 60

# serfio loses bytes of a record that needs two reads. With a buffer of this size, one read is enough.
Transport.BUFFER_SIZE = 1 << 20


def main(address, token, other, old_key, new_key):
    host, port = address.split(":")
    place = {"host": host, "port": int(port)}
    report = {"wrong token": refusal(place)}

    def another():  # a connection for each task that runs at the same time as others
        return SerfClient(**place, rpc_auth=token, timeout=DEADLINE_SECONDS)

    client = another()
    report["joined"] = body(client.join(other))["Num"]
    report["members"] = members(client)
    report["filtered"] = filtered(client)
    report["event"] = event(client, another())
    report["query"] = query(another, place, token)
    report["monitor"] = asyncio.run(monitor(place, token))
    report["tags"] = tags(client)
    report["keys"] = keys(client, old_key, new_key)
    report["stats"] = stats(client)
    report["coordinate"] = coordinate(client)
    report["forced out"] = forced_out(client)
    body(client.connection.call("leave", expect_body=False))
    report["left"] = True
    print(json.dumps(report))


def body(result):
    if result.head["Error"]:
        raise RuntimeError(result.head["Error"])
    return result.body


def refusal(place):
    client = SerfClient(**place, timeout=DEADLINE_SECONDS)
    try:
        return client.connection.auth("wrong").head["Error"]
    finally:
        client.close()


def members(client):
    until("gone has failed", lambda: names(client, status="failed", name="gone") == ["gone"])
    return {
        m["Name"]: {
            "address": f"{socket.inet_ntoa(m['Addr'][-4:])}:{m['Port']}",
            "status": m["Status"],
            "tags": m["Tags"],
            "protocol": [m["ProtocolMin"], m["ProtocolCur"], m["ProtocolMax"]],
            "delegate": [m["DelegateMin"], m["DelegateCur"], m["DelegateMax"]],
        }
        for m in body(client.members())["Members"]
    }


def names(client, **filters):
    return sorted(m["Name"] for m in body(client.members(**filters))["Members"])


def filtered(client):
    return {
        "status": names(client, status="failed"),
        "name": names(client, name="web[2-9]"),
        "tag": names(client, tags={"role": ".*web1"}),
        "both": names(client, tags={"role": ".*"}, status="alive", name="web.*"),
        "none": names(client, name="web"),
    }


def event(client, listening):
    records = body(listening.stream("user:deploy"))
    body(client.event("deploy", b"v2", coalesce=True))
    record = next(records).body
    return {
        "Event": record["Event"],
        "Name": record["Name"],
        "Payload": record["Payload"].decode(),
        "Coalesce": record["Coalesce"],
    }


def query(another, place, token):
    """Asks again, with twice the time, while an answer is missing: a busy machine may take longer."""
    seconds = 2
    while True:
        result = asyncio.run(ask(another(), place, token, seconds))
        if "web1" in result["responses"] or seconds > DEADLINE_SECONDS:
            return result
        seconds *= 2


async def ask(listening, place, token, seconds):
    """Asks all members, through serfio: serfclient loses answers that come at once. This client answers for its agent."""
    queries = body(listening.stream("query:ask-client"))
    responses = {}

    async def collect():
        async for record in asking.query("ask-client", b"how are you?", timeout=seconds * 10**9):
            if record["Type"] == "response":
                # An answer without a name, which HashiCorp's agent may send at the end, has no payload.
                responses[record["From"]] = (record["Payload"] or b"").decode()

    async with asyncio.timeout(2 * DEADLINE_SECONDS), Serf(**place, auth_key=token) as asking:
        answered = asyncio.create_task(collect())
        asked = (await asyncio.to_thread(next, queries)).body
        answer = {"ID": asked["ID"], "Payload": b"fine"}
        listening.connection.call("respond", answer, expect_body=False)  # an error if it is too late
        await answered
    return {"asked": asked["Payload"].decode(), "responses": responses}


async def monitor(place, token):
    async with asyncio.timeout(DEADLINE_SECONDS), Serf(**place, auth_key=token) as watching:
        async for record in watching.monitor("DEBUG"):
            if "EventMemberJoin" in record["Log"]:
                return True


def tags(client):
    body(client.connection.call("tags", {"Tags": {"zone": "a"}, "DeleteTags": ["role"]}, expect_body=False))
    return body(client.members(name="web1"))["Members"][0]["Tags"]


def keys(client, old_key, new_key):
    """Gives its commands again if a busy member answers too late: they then change nothing more."""
    report = {}

    def answered():
        complaints = {}
        for command, key in [("install-key", new_key), ("use-key", new_key), ("remove-key", old_key)]:
            result = client.connection.call(command, {"Key": key})
            if result.head["Error"]:
                return False
            complaints.update(result.body["Messages"])
        held = client.connection.call("list-keys")
        unknown = client.connection.call("use-key", {"Key": old_key}).head["Error"]
        report.update(holders=held.body["Keys"], nodes=held.body["NumNodes"], complaints=complaints, unknown=unknown)
        return not held.head["Error"] and unknown.startswith("2/")

    until("both members have answered each command for keys", answered)
    return report


def stats(client):
    every = body(client.stats())
    return {"sections": sorted(every), "name": every["agent"]["name"], "members": every["serf"]["members"]}


def coordinate(client):
    def of(node):
        return body(client.connection.call("get-coordinate", {"Node": node}))

    until("a coordinate", lambda: of("web2")["Ok"])
    return {"dimensions": len(of("web2")["Coord"]["Vec"]), "of an unknown member": of("stranger")["Ok"]}


def forced_out(client):
    body(client.force_leave("gone"))
    until("gone has left", lambda: names(client, status="left", name="gone") == ["gone"])
    body(client.connection.call("force-leave", {"Node": "gone", "Prune": True}, expect_body=False))
    until("gone is forgotten", lambda: names(client, name="gone") == [])
    return ["left", "forgotten"]


def until(what, holds):
    end = time.monotonic() + DEADLINE_SECONDS
    while not holds():
        if time.monotonic() > end:
            raise TimeoutError(f"not so within {DEADLINE_SECONDS} s: {what}")
        time.sleep(0.05)


main(*sys.argv[1:])
