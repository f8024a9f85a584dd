# The machine on which script/cluster runs its hosts for somebody who is not root on Debian. container.sh builds and starts it.
FROM debian:13-slim
ENV LANG=C.UTF-8 DOCKERMOD_LAB_CONTAINED=1
WORKDIR /dockermod

COPY script/jdk script/
COPY script/lab script/lab
RUN script/lab/in-container.sh install

COPY . .
RUN script/lab/in-container.sh build

CMD ["script/lab/in-container.sh", "serve"]
