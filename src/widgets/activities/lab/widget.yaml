ClusterLab:
  component: Lab.tsx
  wrapper: src/site/labs/ClusterLab.astro
  extends: Terminal
  preloads: [task-pane-parts.ts]
  lazy:
    click: [src/widgets/workbench/browser-view/index.ts, click/ClickMode.tsx]

PaperDesk:
  component: PaperLab.tsx
  wrapper: src/site/labs/PaperDesk.astro
