# docker build -f deploy/Dockerfile -t fivestar .
# Each RUN is one line, which .ci/run tries on a fresh Debian with that Python. Docker itself was not at hand when this was written.
FROM python:3.15-slim
RUN apt-get update -qq && apt-get install -y -qq --no-install-recommends fonts-wqy-microhei && rm -rf /var/lib/apt/lists/*
COPY install.sh requirements.lock config.example.toml /src/
COPY deploy /src/deploy
COPY bot /src/bot
COPY handlers /src/handlers
COPY reminders /src/reminders
COPY learning /src/learning
RUN sh /src/install.sh /opt/fivestar && rm -rf /src /root/.cache
RUN useradd --system --home-dir /opt/fivestar/home --shell /usr/sbin/nologin fivestar && chown -R fivestar: /opt/fivestar/home
USER fivestar
VOLUME /opt/fivestar/home
EXPOSE 8080
CMD ["fivestar", "serve"]
