# The agent, the controller and the command line. From the root of the repository:
#
#   docker build --file deploy/Dockerfile --tag dragoman:0.1.11 .

# Any glibc image with a shell, libstdc++, Python 3.15 or newer and pip. For network policy, it also needs nft or apt-get.
# A plugin's image with compiled wheels works only with the Python that it was built for.
ARG BASE=docker.io/library/python:3.15-slim

FROM ${BASE} AS wheels
COPY requirements-build.lock /
RUN pip install --no-cache-dir --require-hashes --only-binary :all: --target /build --requirement /requirements-build.lock
COPY . /src
# Folder names under plugins/, such as "sriov metadata". Empty selects all.
ARG PLUGINS=""
RUN folders=$(python3 /src/tools/distributions.py folders ${PLUGINS}) \
 && for folder in $folders; do \
      (cd "$folder" && PYTHONPATH=/build python3 -m hatchling build --target wheel --directory /dist) || exit 1; \
    done

FROM ${BASE}
RUN if ! command -v nft && command -v apt-get; then \
      apt-get update && apt-get install --yes --no-install-recommends nftables && apt-get clean && rm -rf /var/lib/apt/lists/*; \
    fi
# PIP_PYTHON points pip at Dragoman's environment, also in an image that adds a plugin to this one.
ENV PATH=/opt/dragoman/bin:${PATH} PIP_PYTHON=/opt/dragoman/bin/python PIP_NO_CACHE_DIR=1 PYTHONUNBUFFERED=1
COPY requirements.lock /opt/dragoman/
# On a read-only root, what has no bytecode is compiled at every start, and the official images ship none for the standard
# library. The Kubernetes client's asyncio copy and its models are two thirds of all dependencies and are never imported.
RUN python3 -m venv --without-pip /opt/dragoman \
 && pip install --no-compile --require-hashes --only-binary :all: --requirement /opt/dragoman/requirements.lock \
 && rm -rf /opt/dragoman/lib/*/site-packages/kubernetes/aio \
 && python3 -m compileall -q -x '/(kubernetes/client/(api|models)|pip|tests?|idlelib|tkinter)/' \
      /opt/dragoman/lib "$(python3 -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')"
COPY --from=wheels /dist /opt/dragoman/wheels
# The check fails the build, and not every node, if a library is missing, also one that is imported lazily.
RUN pip install --no-index /opt/dragoman/wheels/*.whl && dragoman plugins --check-imports
# The chart installs plugins into that folder. For building them, the constraints pin every dependency and name our own
# packages by file, so that pip asks no index for them. Python warns at each start if the folder does not exist.
RUN mkdir /opt/dragoman/plugins \
 && echo /opt/dragoman/plugins > "$(python -c 'import site; print(site.getsitepackages()[0])')/dragoman-plugins.pth" \
 && pip freeze | sed 's/#sha256=.*//' > /opt/dragoman/constraints.txt
LABEL org.opencontainers.image.title="Dragoman" \
      org.opencontainers.image.description="Kubernetes DRA driver for network devices" \
      org.opencontainers.image.licenses="Apache-2.0"
ENTRYPOINT ["dragoman"]
CMD ["agent"]
