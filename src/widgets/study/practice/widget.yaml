Practice:
  component: Practice.tsx
  wrapper: src/site/components/Practice.astro
  preloads: [/questions/pictures.json]
  lazy:
    first-round:
      - ../pictures/drawings/failover.tsx
      - /questions/failover.json
      - /questions/quorum.json
      - /questions/data-loss.json
      - /questions/pool.json
      - /questions/weak-point.json
    # A puzzle's link names its family.
    availability: [../pictures/drawings/availability.tsx]
    ceph: [../pictures/drawings/ceph.tsx]
    data-loss: [../pictures/drawings/data-loss.tsx]
    expansion: [../pictures/drawings/expansion.tsx]
    failover: [../pictures/drawings/failover.tsx]
    maintenance: [../pictures/drawings/maintenance.tsx]
    output: [../pictures/drawings/output.tsx]
    pool: [../pictures/drawings/pool.tsx]
    quorum: [../pictures/drawings/quorum.tsx]
    snapshots: [../pictures/drawings/snapshots.tsx]
    spare-room: [../pictures/drawings/spare-room.tsx]
    weak-point: [../pictures/drawings/weak-point.tsx]
