FROM dragoman:0.1.2
COPY . /src
RUN pip install /src
