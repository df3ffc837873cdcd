// Starts the engine, and shows the view of the page's address: #contents, #5.6, #5.exercise, #lab or
// the name of an experiment.
"use strict";

/** A request that the engine has refused. The message is translated. */
class RequestError extends Error {}

/** The student's progress. It lasts only until a reload if the browser denies storage. */
class Progress {
  #written = new Map();

  isDone(lessonId) {
    return this.#read(`done/${lessonId}`) !== null;
  }

  markDone(lessonId) {
    this.#write(`done/${lessonId}`, "true");
  }

  /** The address at which the course resumes, or null. */
  get address() {
    return this.#read("address");
  }

  set address(address) {
    this.#write("address", address);
  }

  #read(key) {
    try {
      return this.#written.get(key) ?? localStorage.getItem(`swimscope/${key}`);
    } catch {
      return null;
    }
  }

  #write(key, value) {
    if (this.#written.get(key) === value) {
      return;
    }
    this.#written.set(key, value);
    try {
      localStorage.setItem(`swimscope/${key}`, value);
    } catch {
      // The value remains in memory.
    }
  }
}

class Course {
  progress = new Progress();
  #engine;
  #views;
  #view = null;
  /** The address of the view. It lags behind location.hash until the hashchange event. */
  #address = "";
  #frameRequest = 0;

  constructor(engine, { language, messages, lessons }) {
    this.#engine = engine;
    this.contents = this.request("start", { language, messages, lessons });
    for (const element of document.querySelectorAll("[data-text]")) {
      element.textContent = this.contents.texts[element.dataset.text];
    }
    for (const element of document.querySelectorAll("[data-label]")) {
      element.setAttribute("aria-label", this.contents.texts[element.dataset.label]);
    }
    this.parameters = new ParameterDialog(this);
    this.#views = {
      contents: new ContentsView(this),
      player: new PlayerView(this),
      experiment: new ExperimentView(this),
    };
    addEventListener("error", (event) => this.#showError(event));
    addEventListener("hashchange", () => this.#route());
    matchMedia("(prefers-color-scheme: dark)").onchange = () => this.update();
    const observer = new ResizeObserver(() => this.#requestFrame());
    document.querySelectorAll("canvas").forEach((canvas) => observer.observe(canvas));
    this.#route();
  }

  /** Returns the engine's response, or throws a RequestError. */
  request(command, parameters = {}) {
    const response = this.#engine({ command, ...parameters });
    if (response.error) {
      throw new RequestError(response.error);
    }
    return response;
  }

  /** Runs a command of the user and shows its effect. */
  run(command, parameters) {
    setText(byId("error"), "");
    this.request(command, parameters);
    this.update();
  }

  /** Records a move within the view, unless the user has just followed a link. */
  replaceAddress(address) {
    if (address !== this.#address && location.hash === this.#address) {
      this.#address = address;
      history.replaceState(null, "", address);
    }
  }

  show(view, title) {
    this.#view = view;
    for (const { root } of Object.values(this.#views)) {
      root.hidden = root !== view.root;
    }
    document.title = title;
    scrollTo(0, 0);
    this.update();
  }

  update(elapsed = 0) {
    const started = performance.now();
    cancelAnimationFrame(this.#frameRequest);
    if (this.#view.update(elapsed)) {
      this.#requestFrame(started);
    }
  }

  #requestFrame(since = performance.now()) {
    cancelAnimationFrame(this.#frameRequest);
    this.#frameRequest = requestAnimationFrame(() => this.update(Math.round(performance.now() - since)));
  }

  #route() {
    this.#address = location.hash;
    const [name, step = 1] = this.#address.slice(1).split(".");
    const experiment = this.contents.experiments.findIndex(({ id }) => id === name);
    this.parameters.close();
    setText(byId("error"), "");
    try {
      if (name === "lab") {
        this.#views.player.openLab();
      } else if (experiment >= 0) {
        this.#views.experiment.open(experiment);
      } else if (this.contents.lessons[name - 1]) {
        this.#views.player.openLesson(name - 1, step);
      } else {
        this.#views.contents.open();
      }
    } catch (error) {
      reportError(error);
      this.#views.contents.open();
    }
  }

  #showError(event) {
    if (event.error instanceof RequestError) {
      event.preventDefault();
      setText(byId("error"), event.error.message);
    } else {
      setText(byId("error"), this.contents.texts.engineError);
    }
  }
}

async function startCourse() {
  const data = JSON.parse(byId("data").textContent);
  window.course = new Course(await loadEngine(data.wasm, measureText), data);
  byId("loading").remove();
}

startCourse();
