DeckBuilder:
  component: Builder.tsx
  wrapper: src/site/components/DeckBuilder.astro
