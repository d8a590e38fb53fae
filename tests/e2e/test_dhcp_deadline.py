"""A DHCP server that does not answer holds up only its own pod. The lab tests DHCP against a real server."""

from tests.e2e import objects


async def test_waiting_for_a_lease_does_not_exceed_the_runtimes_deadline(make_trial):
    trial = await make_trial()  # Its runtime drops a plugin after 5 s; the wait for a lease takes 10 s.
    trial.offer_uplink()
    await trial.start()
    before = (await trial.agent.ask("status"))["nri"]["since"]

    trial.start_pod("waiting", {"dhcp": True}, objects.request("net", "uplink"))
    trial.start_pod("static", {"addresses": ["192.0.2.10/24"]}, objects.request("net", "uplink"))
    await trial.running("static")
    await trial.until(lambda: "no DHCP server answered" in str(trial.events("waiting")), "the pod says why it waits")

    assert trial.phase("waiting") == "Pending"
    assert (await trial.agent.ask("status"))["nri"]["since"] == before
