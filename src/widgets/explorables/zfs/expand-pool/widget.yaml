ExpansionGame:
  component: ExpansionGame.tsx
  start: reached
  embed: true

FromAToB:
  component: FromAToB.tsx
  start: reached
  embed: true

RemoveCheck:
  component: RemoveCheck.tsx
  start: reached
  embed: true
