FinalExam:
  component: Exam.tsx
  start: load
  props: src/site/islands/prepared-props.ts#exam
