# One guardian node. Build from the top of the checkout: docker build -f deploy/Dockerfile -t wardkeep-guardian .
FROM node:26-bookworm AS build
WORKDIR /src
COPY . .
# The build context has no git history, so `--version` shows the commit that this names.
ARG WARDKEEP_COMMIT
RUN npm run pack -- --no-deb /archive

FROM node:26-bookworm-slim
ENV NODE_ENV=production WARDKEEP_DIR=/data
RUN apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates rclone \
 && rm -r /var/lib/apt/lists/*
COPY --from=build /archive /archive
RUN npm install --global --ignore-scripts --no-audit --no-fund /archive/wardkeep.tgz \
 && rm -r /archive /root/.npm \
 && install --directory --owner node --group node --mode 700 /data
USER node
VOLUME /data
STOPSIGNAL SIGTERM
ENTRYPOINT ["wardkeep-guardian"]
CMD ["start"]
