"""Drives the restarted agent to the expected final state after a crash."""

from dragoman.model.claims.claim import Claim
from dragoman.model.claims.sandboxes import Container

from .agent_run import AgentRun
from .inspection import Picture, leftovers, violations
from .scenarios import Scenario


class AfterCrash:
    """Resumes after the crash and records every problem."""

    def __init__(self, agent: AgentRun, scenario: Scenario, before: Picture) -> None:
        self.problems: list[str] = []
        self._agent = agent
        self._scenario = scenario
        self._world = agent.world
        self._before = before

    async def resume(self) -> None:
        """Synchronise, repeat what the kubelet and the runtime asked for, and give everything back."""
        await self._agent.synchronize()
        self._look("after recovery")
        going = [claim for claim in self._world.all_claims if claim.name in self._scenario.going]
        staying = [claim for claim in self._world.all_claims if claim.name not in self._scenario.going]
        for claim in staying:
            if claim.name in self._world.running:
                await self._agent.run_sandbox(claim)
        self._look("after the runtime told what runs")
        for claim in going:
            await self._give_back(claim)
        for claim in staying:
            await self._use(claim)
        self._look("in use")
        for claim in staying:
            await self._agent.stop_sandbox(claim)
        self._look("after the pods stopped")
        for claim in staying:
            await self._give_back(claim)
        self._note("at the end", leftovers(self._world, self._agent.opened(), self._before))

    async def _use(self, claim: Claim) -> None:
        """Ask for the claim again, and start the pod that the kubelet would."""
        answer = await self._agent.prepare(claim)
        devices = [device.device for device in answer.devices]
        if answer.error or devices != [result.device for result in claim.results or ()]:
            self.problems.append(f"{claim.name} asked for again: {devices} {answer.error}")
        if claim.name not in self._world.running:
            if claim.name in self._world.pods:
                self._world.end_pod(claim)
            self._world.start_pod(claim)
        await self._agent.run_sandbox(claim)
        sandbox = self._world.sandbox(claim)
        container = Container(id="c1", sandbox_id=sandbox.id, name="main")
        if refusal := await self._agent.sandboxes.create_container(sandbox, container):
            self.problems.append(f"{claim.name} in use: {refusal}")
        if len(self._agent.opened().attachments_in(sandbox.id)) != len(set(devices) - {"vfio0"}):
            self.problems.append(f"{claim.name} in use: not every device is attached")

    async def _give_back(self, claim: Claim) -> None:
        if error := await self._agent.unprepare(claim.ref):
            self.problems.append(f"{claim.name} given back: {error}")

    def _look(self, when: str) -> None:
        self._note(when, violations(self._world, self._agent.opened(), self._before))

    def _note(self, when: str, found: list[str]) -> None:
        self.problems += [f"{when}: {problem}" for problem in found]
