/** A larger diagram could freeze the page. The time to lay out and draw one depends only on its size. */
export const MAX_DIAGRAM_SIZE = { components: 40, calls: 60 };
