// Draws the shapes of engine/simulator/lab/picture/shape.h on a canvas.
"use strict";

/** Dash patterns in multiples of the line width. */
const DASHES = { solid: [], dashed: [4, 2], dotted: [1, 2] };
const NODE_STYLES = {
  running: { fill: "alive-tint", stroke: "alive-fill" },
  killed: { fill: "dead-tint", stroke: "dead", style: "dashed" },
  suspended: { fill: "suspended-tint", stroke: "suspended", style: "dashed" },
  stopped: { fill: "left-tint", stroke: "left", style: "dashed" },
};
const measuringContext = document.createElement("canvas").getContext("2d");

function formatFont(pixelSize, weight) {
  return `${weight} ${pixelSize}px system-ui, sans-serif`;
}

function measureText(text, pixelSize, weight) {
  measuringContext.font = formatFont(pixelSize, weight);
  return measuringContext.measureText(text).width;
}

function findCenter([left, top, width, height]) {
  return [left + width / 2, top + height / 2];
}

/** `share` is the part of the circle, counterclockwise from the top. */
function makeCircle(center, radius, share = 1) {
  const path = new Path2D();
  path.arc(...center, radius, -Math.PI / 2 - share * 2 * Math.PI, -Math.PI / 2);
  return path;
}

function makeBox(rect, cornerRadius) {
  const path = new Path2D();
  path.roundRect(...rect, cornerRadius);
  return path;
}

/** Scales SVG path data, rotates it clockwise by `degrees`, and moves its origin to `origin`. */
function makeSymbol(data, origin, scale, degrees = 0) {
  const path = new Path2D();
  path.addPath(new Path2D(data), new DOMMatrix().translate(...origin).rotate(degrees).scale(scale));
  return path;
}

/** Has one method for each type of shape. */
class ShapePainter {
  #context;
  #theme = getComputedStyle(document.documentElement);

  constructor(context) {
    this.#context = context;
  }

  #findColor(name) {
    return this.#theme.getPropertyValue(`--${name}`);
  }

  #paint(path, { fill = "none", stroke = "none", width = 1, style = "solid", opacity = 1 }) {
    const context = this.#context;
    context.globalAlpha = opacity;
    context.fillStyle = this.#findColor(fill);
    context.strokeStyle = this.#findColor(stroke);
    context.lineWidth = width;
    context.lineCap = style === "solid" ? "round" : "butt";
    context.setLineDash(DASHES[style].map((length) => length * width));
    context.fill(path);
    context.stroke(path);
    context.globalAlpha = 1;
  }

  text({ rect, text, color, pixelSize, weight }) {
    // Browsers differ in their "middle" baseline, so half the height of a capital is added instead.
    const [x, y] = findCenter(rect);
    this.#context.font = formatFont(pixelSize, weight);
    this.#context.textAlign = "center";
    this.#context.fillStyle = this.#findColor(color);
    this.#context.fillText(text, x, y + 0.35 * pixelSize);
  }

  line({ path, color, width, style }) {
    this.#paint(new Path2D(`M ${path.join(" ")}`), { stroke: color, width, style });
  }

  arrow({ path: [x1, y1, x2, y2], color, width }) {
    const angle = Math.atan2(y2 - y1, x2 - x1);
    const length = 8 + 3.5 * width;
    const base = [x2 - length * Math.cos(angle), y2 - length * Math.sin(angle)];
    this.line({ path: [x1, y1, ...base], color, width });
    this.#paint(makeSymbol("M1 0 0 .36 0 -.36Z", base, length, (angle * 180) / Math.PI), { fill: color });
  }

  box({ rect, fill, cornerRadius, outline, outlineWidth, fillOpacity }) {
    const path = makeBox(rect, cornerRadius);
    this.#paint(path, { fill, opacity: fillOpacity });
    this.#paint(path, { stroke: outline, width: outlineWidth });
  }

  brokenLink({ path, crossPosition }) {
    const [x1, y1, x2, y2] = path;
    this.line({ path, color: "error", width: 1.5, style: "dashed" });
    this.cross({ center: [x1 + (x2 - x1) * crossPosition, y1 + (y2 - y1) * crossPosition], radius: 9 });
  }

  cross({ center, radius }) {
    this.#paint(makeSymbol("M-1 -1 1 1M-1 1 1 -1", center, radius), { stroke: "error", width: radius / 2 });
  }

  packetDot({ center, radius, color, opacity }) {
    this.#paint(makeCircle(center, radius), { fill: color, opacity });
  }

  packetPill({ rect, color, isHollow }) {
    const style = isHollow ? { fill: "surface", stroke: color } : { fill: color, stroke: "surface" };
    this.#paint(makeBox(rect, rect[3] / 2), style);
  }

  nodeBody({ center, radius, process, isSelected }) {
    if (isSelected) {
      this.#paint(makeCircle(center, radius + 5), { stroke: "focus", width: 3 });
    }
    this.#paint(makeCircle(center, radius), { ...NODE_STYLES[process], width: 2 });
  }

  timerRing({ center, radius, remaining }) {
    this.#paint(makeCircle(center, radius), { stroke: "suspect-fill", width: 4, opacity: 0.25 });
    this.#paint(makeCircle(center, radius, Math.max(remaining, 0)), { stroke: "suspect-fill", width: 4 });
  }

  stateGlyph({ rect, state }) {
    const center = findCenter(rect);
    const radius = 0.4 * rect[2];
    if (state === "alive") {
      this.#paint(makeCircle(center, radius), { fill: "alive-fill", stroke: "alive" });
    } else if (state === "suspect") {
      const triangle = makeSymbol("M0 -1.1 1.15 .95 -1.15 .95Z", center, radius);
      this.#paint(triangle, { fill: "suspect-fill", stroke: "suspect" });
    } else if (state === "dead") {
      this.cross({ center, radius: 0.85 * radius });
    } else {
      this.#paint(makeSymbol("M-1 -1H1V1H-1Z", center, 0.85 * radius), { stroke: "left", width: 1.5 });
    }
  }

  checkMark({ rect }) {
    const center = findCenter(rect);
    const radius = rect[2] / 2;
    this.#paint(makeCircle(center, radius), { fill: "user-data", stroke: "surface" });
    this.#paint(makeSymbol("M-.4 0 -.13 .33 .4 -.33", center, radius), { stroke: "surface", width: 1.5 });
  }
}

/** Fits a picture into a canvas. Returns the DOMMatrix from the picture's pixels to CSS pixels. */
function drawPicture(canvas, { width, height, shapes }) {
  const { clientWidth, clientHeight } = canvas;
  const transform = new DOMMatrix()
    .translate(clientWidth / 2, clientHeight / 2)
    .scale(Math.min(clientWidth / width, clientHeight / height))
    .translate(-width / 2, -height / 2);
  // Setting the size also clears the canvas.
  canvas.width = Math.round(clientWidth * devicePixelRatio);
  canvas.height = Math.round(clientHeight * devicePixelRatio);
  const context = canvas.getContext("2d");
  context.setTransform(new DOMMatrix().scale(devicePixelRatio).multiply(transform));
  const painter = new ShapePainter(context);
  for (const shape of shapes) {
    painter[shape.type](shape);
  }
  return transform;
}
