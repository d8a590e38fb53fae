FROM dragoman:0.1.3
COPY . /src
RUN pip install /src
