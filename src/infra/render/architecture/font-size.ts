/**
 * The font size, in pixels, of everything but the headline. It becomes 11 pixels when a chat client scales
 * the image from 1200 to 550 pixels.
 */
export const DESIGN_DIAGRAM_FONT_SIZE = 24;
