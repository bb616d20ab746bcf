Wager:
  component: Bet.tsx
  start: visible
  props: src/site/islands/prepared-props.ts#bet
