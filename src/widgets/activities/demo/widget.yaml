LiveDemo:
  component: Demo.tsx
  wrapper: src/site/components/LiveDemo.astro
  extends: Terminal
  preloads: [demo-playback.ts, shop-view.ts, src/widgets/workbench/exercises.ts]
  anchor: live-demo
  embed: true
