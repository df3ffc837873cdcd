// The views of the page. They pass input to the engine (engine/simulator/course/course.h) and show its state.
// A view has a `root` element and update(elapsed), which takes milliseconds and returns true while
// the view needs another frame.
"use strict";

/** The settings of the free lab and of an experiment, until the student changes them. */
const DEFAULT_SETTINGS = { protocol: 0, values: {} };
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

function byId(id) {
  return document.getElementById(id);
}

function makeElement(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

/** Skips an equal text, which a screen reader would announce again. */
function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

/** Like setText(), with API names in code style. caption_label.cpp has the same pattern. */
function setCaption(element, text) {
  if (element.textContent !== text) {
    const parts = text.split(/\b(?!HashiCorp)((?:[A-Z][a-z]+){2,})\b/);
    element.replaceChildren(...parts.map((part, index) => (index % 2 ? makeElement("code", {}, part) : part)));
  }
}

/** Skips an equal value, which would reset the highlight of an open list. */
function setValue(select, value) {
  if (select.value !== String(value)) {
    select.value = value;
  }
}

/** Shows one button or option per item, with its index as the value. Reuse keeps the focus. */
function setItems(parent, tag, items) {
  while (parent.children.length > items.length) {
    parent.lastChild.remove();
  }
  for (const [index, { text }] of items.entries()) {
    const child = parent.children[index] ?? parent.appendChild(makeElement(tag, { value: index }));
    setText(child, text);
  }
}

function measureCanvas(canvas) {
  return { width: canvas.clientWidth, height: canvas.clientHeight };
}

class ContentsView {
  root = byId("contents");
  #course;
  /** Milliseconds until the cover stops, so that an idle page uses no CPU. */
  #coverTime = 0;

  constructor(course) {
    this.#course = course;
    byId("show-experiments").onclick = () => byId("experiments").firstChild.focus();
    for (const { id, title, method } of course.contents.experiments) {
      byId("experiments").append(
        makeElement("a", { className: "card", href: `#${id}` },
          makeElement("b", {}, title), makeElement("p", { className: "secondary" }, method)));
    }
  }

  open() {
    const { contents: { lessons, texts }, progress } = this.#course;
    byId("parts").replaceChildren();
    let list;
    for (const [index, { id, title, part, duration = "" }] of lessons.entries()) {
      if (part !== lessons[index - 1]?.part) {
        list = makeElement("ol", {});
        byId("parts").append(makeElement("section", { className: "card" }, makeElement("h2", {}, part), list));
      }
      const isDone = progress.isDone(id);
      list.append(makeElement("li", { className: isDone ? "done" : "" },
        makeElement("a", { href: `#${index + 1}.1` },
          makeElement("span", { className: "number" }, index + 1),
          title,
          makeElement("span", { className: "secondary end" }, isDone ? texts.done : duration))));
    }
    byId("start").href = progress.address ?? "#1.1";
    setText(byId("start"), progress.address ? texts.resume : texts.start);
    this.#course.request("openLab");
    this.#course.request("step");
    this.#course.request("play", { isPlaying: true });
    this.#coverTime = reducedMotion.matches ? 0 : 30_000;
    this.#course.show(this, texts.title);
  }

  update(elapsed) {
    const canvas = byId("cover");
    drawPicture(canvas, this.#course.request("draw", { elapsed, ...measureCanvas(canvas) }).picture);
    this.#coverTime -= elapsed;
    return this.#coverTime > 0;
  }
}

/** Shows the steps of a lesson, its exercise, or the free lab. */
class PlayerView {
  root = byId("player");
  #course;
  /** An element of the contents, or null for a free lab with the student's parameters. */
  #lesson = null;
  /** The latest response to "draw", and the transform with which its picture was drawn. */
  #state = null;
  #transform = null;
  /** The listed actions, as JSON. */
  #actions = "";
  #settings = DEFAULT_SETTINGS;
  /** The target of the latest click that was not ignored. */
  #clicked = null;

  constructor(course) {
    this.#course = course;
    for (const [value, name] of Object.entries(course.contents.speeds)) {
      byId("speed").add(new Option(name, value));
    }
    for (const button of this.root.querySelectorAll("[data-command]")) {
      button.onclick = () => course.run(button.dataset.command);
    }
    const runWithIndex = (command) => ({ target }) => {
      if (target.value) {
        course.run(command, { index: Number(target.value) });
      }
    };
    byId("choices").onclick = runWithIndex("choose");
    byId("actions").onchange = () => course.update();
    byId("act").onclick = () => this.#applyAction();
    byId("node").onchange = runWithIndex("select");
    byId("play").onclick = () => course.run("play", { isPlaying: !this.#state.isPlaying });
    byId("speed").onchange = ({ target }) => course.run("speed", { value: Number(target.value) });
    byId("picture").onclick = (event) => this.#selectNode(event);
    byId("lab-parameters").onclick = () => course.parameters.edit({ settings: this.#settings }, (settings) => {
      this.#settings = settings;
      this.openLab();
    });
    this.root.addEventListener("click", (event) => this.#filterClick(event), { capture: true });
    document.addEventListener("keydown", (event) => this.#handleKey(event));
  }

  /** `step` is a one-based number or "exercise". */
  openLesson(index, step) {
    this.#course.request("openLesson", { index });
    if (step === "exercise") {
      this.#course.request("showExercise");
    } else {
      this.#course.request("showStep", { index: step - 1 });
    }
    const { lessons, texts } = this.#course.contents;
    const isLast = index === lessons.length - 1;
    for (const link of [byId("next-lesson"), byId("leave-lab")]) {
      link.href = isLast ? "#contents" : `#${index + 2}.1`;
      setText(link, isLast ? texts.contents : texts.nextLesson);
    }
    this.#open(`${index + 1}. ${lessons[index].title}`, lessons[index]);
  }

  openLab() {
    this.#course.request("openLab", { settings: this.#settings });
    this.#open(this.#course.contents.texts.freeLab, null);
  }

  #open(title, lesson) {
    byId("lab-parameters").hidden = lesson !== null;
    byId("lab-lesson").hidden = lesson === null;
    byId("back-to-lesson").hidden = !lesson?.stepCount;
    this.#lesson = lesson;
    this.#state = null;
    setText(byId("title"), title);
    this.#course.show(this, title);
  }

  update(elapsed) {
    const canvas = byId("picture");
    const previous = this.#state;
    const focused = document.activeElement;
    const state = this.#course.request("draw",
      { elapsed, isAnimated: !reducedMotion.matches, ...measureCanvas(canvas) });
    this.#state = state;
    this.root.className = state.mode;
    this.#showHeader(state);
    this.#showPrompt(state.prompt);
    byId("lab-controls").hidden = !state.lab;
    byId("lesson-controls").hidden = Boolean(state.lab);
    if (state.lab) {
      this.#showLabControls(state.lab);
    } else {
      this.#showLessonControls(state);
      this.#saveProgress(state);
    }
    this.#transform = drawPicture(canvas, state.picture);
    canvas.setAttribute("aria-label", state.summary);
    this.#moveFocus(previous, focused);
    return state.isMoving;
  }

  #showHeader({ mode, protocol, position, isPlaying, speed }) {
    const { texts } = this.#course.contents;
    setText(byId("protocol"), protocol);
    setText(byId("position"), position);
    setText(byId("play"), isPlaying ? texts.pause : texts.play);
    setValue(byId("speed"), speed);
    byId("position").hidden = mode !== "steps";
    byId("playback").hidden = mode === "steps";
  }

  #showPrompt({ text, choices, result, tone, detail }) {
    setCaption(byId("caption"), text);
    setItems(byId("choices"), "button", choices.map((choice) => ({ text: choice })));
    setText(byId("result"), result);
    setCaption(byId("detail"), detail);
    byId("feedback").className = tone;
  }

  #showLabControls({ nodes, actions, canUndo }) {
    setItems(byId("node"), "option", nodes);
    setValue(byId("node"), nodes.findIndex((node) => node.isSelected));
    const list = byId("actions");
    // Replacing equal options would close the open list.
    if (this.#actions !== JSON.stringify(actions)) {
      this.#actions = JSON.stringify(actions);
      const chosen = list.value;
      list.replaceChildren(new Option(this.#course.contents.texts.chooseAction, ""));
      list.append(...actions.flatMap(({ title, texts }) => {
        const options = texts.map((text) => new Option(text));
        return title ? makeElement("optgroup", { label: title }, ...options) : options;
      }));
      list.value = chosen;
      list.selectedIndex = Math.max(list.selectedIndex, 0);
    }
    byId("act").disabled = !list.value;
    byId("undo").disabled = !canUndo;
    byId("lesson-progress").value = 0;
  }

  /** Clears the choice, so that each action needs a choice of its own. */
  #applyAction() {
    const list = byId("actions");
    const index = list.selectedIndex - 1;
    list.selectedIndex = 0;
    list.focus();
    this.#course.run("act", { index });
  }

  /**
   * Ignores the second half of a double click if the first half has put another control under the
   * pointer, as "Next lesson" replaces the last "Continue".
   */
  #filterClick(event) {
    if (event.detail > 1 && event.target !== this.#clicked) {
      event.preventDefault();
      event.stopPropagation();
    } else {
      this.#clicked = event.target;
    }
  }

  #showLessonControls({ mode, stepIndex, isComplete, prompt }) {
    const lesson = this.#lesson;
    const isStep = mode === "steps";
    byId("lesson-progress").value = isStep ? (stepIndex + 1) / (lesson.stepCount + 1) : 1;
    byId("back").disabled = !prompt.canGoBack;
    byId("forward").hidden = !isStep;
    byId("retry").hidden = !prompt.canRetry;
    byId("retry").classList.toggle("primary", prompt.tone === "failure");
    byId("hint").hidden = !prompt.canShowHint;
    byId("solution").hidden = !prompt.canPlaySolution;
    byId("explore").hidden = !isComplete;
    byId("lesson-experiment").hidden = !prompt.canRunExperiment;
    byId("lesson-experiment").href = `#${lesson.experiment}`;
    byId("next-lesson").hidden = isStep;
    byId("next-lesson").classList.toggle("primary", isComplete);
  }

  #saveProgress({ mode, stepIndex, isDone }) {
    const { contents, progress } = this.#course;
    const number = contents.lessons.indexOf(this.#lesson) + 1;
    const address = `#${number}.${mode === "steps" ? stepIndex + 1 : "exercise"}`;
    this.#course.replaceAddress(address);
    if (isDone) {
      const next = byId("next-lesson").hash;
      progress.markDone(this.#lesson.id);
      progress.address = next === "#contents" ? address : next;
    } else {
      progress.address = address;
    }
  }

  /** Enter continues a lesson, but neither answers nor skips an exercise. */
  #moveFocus(previous, focused) {
    const { mode, isComplete, prompt } = this.#state;
    const hasNewResult = prompt.result !== previous?.prompt.result;
    const isFocusLost = focused.hidden || focused.disabled || !focused.isConnected;
    if (mode === previous?.mode && !hasNewResult && !isFocusLost) {
      return;
    }
    let target = "caption";
    if (mode === "steps") {
      target = "forward";
    } else if (mode === "exercise" && isComplete) {
      target = "next-lesson";
    } else if (prompt.result) {
      target = "retry";
    }
    byId(target).focus({ preventScroll: true });
    if (prompt.detail && mode !== "lab") {
      byId("feedback").scrollIntoView({ block: "nearest" });
    }
  }

  #handleKey(event) {
    const hasModifier = event.altKey || event.ctrlKey || event.metaKey;
    if (this.root.hidden || hasModifier || event.target.closest("select, dialog")) {
      return;
    }
    const buttons = { ArrowLeft: "back", PageUp: "back", ArrowRight: "forward", PageDown: "forward" };
    const button = byId(buttons[event.key]);
    if (button?.offsetParent) {
      event.preventDefault();
      button.click();
    }
  }

  /** Selects the nearest node, because a node of a large cluster is smaller than a finger. */
  #selectNode({ offsetX, offsetY }) {
    const MAX_DISTANCE = 48;
    const point = this.#transform.inverse().transformPoint({ x: offsetX, y: offsetY });
    const nodes = this.#state.lab?.nodes ?? [];
    const distances = nodes.map(({ x, y }) => Math.hypot(x - point.x, y - point.y));
    const nearest = Math.min(...distances);
    if (nearest <= MAX_DISTANCE) {
      this.#course.run("select", { index: distances.indexOf(nearest) });
    }
  }
}

class ExperimentView {
  root = byId("experiment");
  #course;
  #index = 0;
  #settings = DEFAULT_SETTINGS;
  /** "ready", "running", "finished" or "canceled". */
  #phase = "ready";

  constructor(course) {
    this.#course = course;
    byId("run").onclick = () => this.#run(this.#settings);
    byId("experiment-parameters").onclick = () => course.parameters.edit(
      { settings: this.#settings, experiment: this.#index }, (settings) => this.#run(settings));
    byId("cancel").onclick = () => {
      this.#phase = "canceled";
      course.update();
      byId("run").focus();
    };
  }

  /** Shows the assignment with the default settings, and leaves time to predict the result. */
  open(index) {
    const { id, title, method, assignment, parameter, result } = this.#course.contents.experiments[index];
    this.#index = index;
    this.#reset(DEFAULT_SETTINGS, "ready");
    setText(byId("experiment-title"), title);
    setText(byId("method"), method);
    setText(byId("assignment"), assignment);
    setText(byId("quantity"), result);
    setText(byId("parameter"), parameter);
    byId("export").download = `${id}.csv`;
    this.#course.show(this, title);
    byId("experiment-title").focus();
  }

  #reset(settings, phase) {
    this.#course.request("startExperiment", { index: this.#index, settings });
    this.#settings = settings;
    this.#phase = phase;
  }

  #run(settings) {
    this.#reset(settings, "running");
    this.#course.update();
    byId("experiment-title").focus();
  }

  update() {
    const SLICE_MILLISECONDS = 60;
    const deadline = performance.now() + SLICE_MILLISECONDS;
    while (this.#phase === "running" && performance.now() < deadline) {
      if (this.#course.request("advanceExperiment").isFinished) {
        this.#phase = "finished";
      }
    }
    const state = this.#course.request("drawExperiment", measureCanvas(byId("plot")));
    const statuses = { ready: "", canceled: this.#course.contents.texts.canceled };
    setText(byId("fixed-parameters"), state.parameters);
    setText(byId("experiment-status"), statuses[this.#phase] ?? state.status);
    byId("experiment-progress").value = state.progress;
    byId("rows").replaceChildren(...state.rows.map(
      (cells) => makeElement("tr", {}, ...cells.map((cell) => makeElement("td", {}, cell)))));
    byId("export").href = `data:text/csv,${encodeURIComponent(state.csv)}`;
    byId("export").hidden = this.#phase !== "finished";
    byId("cancel").hidden = this.#phase !== "running";
    byId("run").hidden = this.#phase === "running" || this.#phase === "finished";
    drawPicture(byId("plot"), state.picture);
    return this.#phase === "running";
  }
}

/** Edits the settings of the free lab or of an experiment. */
class ParameterDialog {
  #course;
  /** The index of the experiment, or undefined for the free lab. */
  #experiment;

  constructor(course) {
    this.#course = course;
    setItems(byId("protocols"), "option", course.contents.protocols.map((text) => ({ text })));
    byId("protocols").onchange = () => this.#fill(this.#read());
    byId("defaults").onclick = () => this.#fill(DEFAULT_SETTINGS);
    byId("close").onclick = () => this.close();
  }

  edit({ settings, experiment }, onApplied) {
    this.#experiment = experiment;
    this.#fill(settings);
    byId("parameter-form").onsubmit = () => onApplied(this.#read());
    byId("parameters").showModal();
  }

  close() {
    byId("parameters").close();
  }

  /** Omits the disabled fields, which the browser does not validate. */
  #read() {
    const fields = [...new FormData(byId("parameter-form"))];
    return {
      protocol: Number(byId("protocols").value),
      values: Object.fromEntries(fields.map(([key, value]) => [key, Number(value)])),
    };
  }

  #fill(settings) {
    setValue(byId("protocols"), settings.protocol);
    byId("fields").replaceChildren();
    const { parameters } = this.#course.request("listParameters", { settings, experiment: this.#experiment });
    for (const field of parameters) {
      const input = makeElement("input", {
        type: "number",
        required: true,
        name: field.key,
        placeholder: field.defaultValue,
        min: field.minimum,
        max: field.maximum,
        value: settings.values[field.key] ?? field.defaultValue,
        disabled: field.disabledReason !== "",
      });
      byId("fields").append(makeElement("label", { title: field.disabledReason }, field.label, input));
    }
  }
}
