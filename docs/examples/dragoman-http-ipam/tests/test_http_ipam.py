import threading

import pytest
from fake_service import TOKEN, Service

from dragoman_hookspecs import DeviceError, RecoverAddresses
from dragoman_http_ipam import ServiceSettings, plugin
from dragoman_testkit.contract import AddressProviderContract


@pytest.fixture
def service():
    with Service() as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


class TestProvider(AddressProviderContract):
    descriptor = plugin
    source = "office"
    capacity = 5  # the number of addresses in that source

    @pytest.fixture
    def settings(self, service):
        return ServiceSettings(url=service.url, cluster_name="test", token=TOKEN)

    def test_recovery_keeps_an_address_that_a_pod_has_without_a_lease(self, restart):
        provider = restart([])
        lease = provider.assign()
        host = lease.assigned.addresses[0].partition("/")[0]
        provider.call("recover_addresses", RecoverAddresses(leases=(), unrecorded=lambda: [host]))
        self.fill(provider, [lease])

    def test_a_release_fails_while_the_service_is_down(self, restart, service):
        provider = restart([])
        lease = provider.assign()
        service.shutdown()
        service.server_close()
        with pytest.raises(DeviceError, match="cannot release an address of office"):
            provider.release(lease)
