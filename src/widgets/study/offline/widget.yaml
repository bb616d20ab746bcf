OfflineCopy:
  component: OfflinePanel.tsx
  wrapper: src/site/routes/offline.astro
