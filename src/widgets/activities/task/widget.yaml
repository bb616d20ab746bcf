AssignedTask:
  component: Task.tsx
  wrapper: src/site/components/AssignedTask.astro
