# First, in the repository's root: npm pack --pack-destination examples/service
FROM node:26-slim
WORKDIR /app
COPY quorate-*.tgz ./
RUN echo '{ "type": "module" }' > package.json && npm install ./quorate-*.tgz
COPY src src
# Set here, so that the program refuses to start if its other variables do not arrive.
ENV NODE_ENV=production
# The image's user `node`. Kubernetes can check runAsNonRoot only against a number.
USER 1000:1000
EXPOSE 8080 7400/tcp 7400/udp
# Start Node directly, because a shell would not pass SIGTERM on.
CMD ["node", "src/main.ts"]
