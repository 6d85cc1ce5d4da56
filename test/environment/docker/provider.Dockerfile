# Cluster API's docker provider, built from the source that test/capispecs pins.
FROM scratch
COPY capd-manager /manager
ENTRYPOINT ["/manager"]
