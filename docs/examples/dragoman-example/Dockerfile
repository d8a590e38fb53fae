FROM dragoman:0.1.1
COPY . /src
RUN pip install /src
