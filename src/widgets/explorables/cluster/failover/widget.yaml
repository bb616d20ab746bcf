FailoverExplorer:
  component: FailoverExplorer.tsx
  start: reached
  presets: settings.ts#TOPICS
  props: src/site/islands/prepared-props.ts#failoverExplorer
  embed: true
