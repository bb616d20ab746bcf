AssignmentComposer:
  component: CreateAssignment.tsx
  start: load
  props: src/site/islands/prepared-props.ts#createAssignment
  noScript: ../texts.ts#assignmentTexts
