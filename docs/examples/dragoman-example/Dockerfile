FROM dragoman:0.1.0
COPY . /src
RUN pip install /src
