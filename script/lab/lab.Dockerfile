# The machine on which script/cluster runs its hosts for somebody who is not root on Debian. container.sh builds and starts it.
# The base is Debian 13 with the Node.js that builds the web UI.
FROM node:26-trixie-slim
ENV LANG=C.UTF-8 DOCKERMOD_LAB_CONTAINED=1
WORKDIR /dockermod

COPY script/jdk script/
COPY script/lab script/lab
RUN script/lab/in-container.sh install

COPY . .
RUN script/lab/in-container.sh build

# That of the base would pass an unknown command to Node.js.
ENTRYPOINT []
CMD ["script/lab/in-container.sh", "serve"]
