"""Tests against a real control plane, kubelets and containerd in private namespaces, which leave nothing behind.

Plain ``pytest`` leaves this folder out. ``python -m tests.cluster --help`` has the commands for a cluster to work in.

    folder       tests                                      on
    .            the agent as a process                     one machine that is control plane and node
    shared       that the fakes act like the real programs  the same
    chart        values, alerts, rollbacks, uninstalling    mostly no node
    daemonset    the image and the chart                    a second such machine
    fleet        rollouts, traffic, Services and DNS        a control plane and three nodes
    gitops       Flux and Argo CD                           a machine for each module
    migration    the move from real Multus                  its own cluster
    sriov        VFs, vfio, RDMA, queues and bonds          a node with emulated cards

``harness`` says how to write a test. These variables choose other programs:

    DRAGOMAN_KUBE_VERSION    another release, such as 1.36.8 or 1.38.0-rc.0
    DRAGOMAN_KUBE_BIN        a folder with kubectl, kubelet, kube-proxy and the control plane, instead of a build
    DRAGOMAN_KUBE_SHAPE      for fleet and chaos: "production" (the default) or "simple"
    DRAGOMAN_COREDNS         the path of coredns, instead of a build
    DRAGOMAN_HELM_3          the path of another Helm 3
    DRAGOMAN_CONTAINERD      1.7 or 2.4, instead of 2.1
    DRAGOMAN_OCI_RUNTIME     crun instead of runc; it needs cgroup v2

``DRAGOMAN_KUBE_CONTROLLERS`` is the controller manager's ``--controllers``.

Each of the following names a folder of programs, and turns on tests that CI does not run:

    DRAGOMAN_CRIO_BIN        crio, pinns, conmon, skopeo; all nodes then run CRI-O, so use one pytest process
    DRAGOMAN_MULTUS_BIN      multus-daemon, multus-shim, and whereabouts with its controlloop and reconciler
    DRAGOMAN_FLANNEL_BIN     flanneld and the CNI plugin flannel, as the pod network of fleet
    DRAGOMAN_CALICO_BIN      calico-node, the CNI plugin calico and calico-vxlan.yaml, likewise; it needs ipset
    DRAGOMAN_FLUX_BIN        source-controller, kustomize-controller, helm-controller, and each one's NAME.crds.yaml
    DRAGOMAN_ARGO_CD_BIN     argocd, redis-server, git-verify-wrapper.sh, application-crd.yaml, appproject-crd.yaml
    DRAGOMAN_HELM_DIFF_BIN   the program diff of the plugin helm-diff

The suite has run only on hosts with cgroup v1. With only v2, it enables the kubelet's controllers at the top of
/sys/fs/cgroup, and they stay enabled. Inside a container, which must be privileged, it first moves that container's
processes to /sys/fs/cgroup/init.scope.
"""
