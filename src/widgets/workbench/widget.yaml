Terminal:
  component: FreeWorkbench.tsx
  wrapper: src/site/components/Terminal.astro
  preloads:
    - scene/cluster-scene.ts
    - src/shell/lineeditor/completion.ts
    - picture/model/index.ts
    - picture/model/pools.ts
    - timeline/story-view.ts
  lazy:
    web-interface: [browser-view/index.ts]
