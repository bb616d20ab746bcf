TimelineScale:
  component: OutageTimeline.tsx
  start: visible
  embed: true
