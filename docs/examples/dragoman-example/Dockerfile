# The plugin's image holds its wheels, which the chart copies out with `cp`.
ARG DRAGOMAN=dragoman:0.1.11
ARG BASE=docker.io/library/busybox:1.37

FROM ${DRAGOMAN} AS build
COPY . /src
# The constraints keep Dragoman's pinned versions, and take its own packages from the image: they are not on PyPI.
RUN pip wheel --constraint /opt/dragoman/constraints.txt --wheel-dir /wheels /src
# A missing library fails the build, also one that the plugin imports lazily.
RUN pip install --no-index /wheels/*.whl && dragoman plugins --check-imports

FROM ${BASE}
COPY --from=build /wheels /wheels
