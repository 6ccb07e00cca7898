# In a checkout of goldeneye: docker build -t goldeneye -f examples/kubernetes/Dockerfile .
FROM node:26-slim AS build
WORKDIR /source
COPY . .
RUN npm ci && npm pack

FROM node:26-slim
COPY --from=build /source/goldeneye-*.tgz /tmp/
RUN npm install --global /tmp/goldeneye-*.tgz && rm /tmp/goldeneye-*.tgz
USER node
WORKDIR /home/node
ENTRYPOINT ["goldeneye"]
