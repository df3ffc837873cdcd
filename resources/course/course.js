"use strict";

function currentPage() {
  return document.querySelector("section:target") || document.querySelector("main");
}

// Returns false if the page has no open question. `choice` is the clicked button, or null.
function revealAnswer(page, choice) {
  const answer = page.querySelector(".answer[hidden]");
  if (!answer) {
    return false;
  }
  for (const button of page.querySelectorAll(".choices button")) {
    button.disabled = true;
  }
  if (choice) {
    choice.classList.add("chosen");
    answer.querySelector("b").textContent = choice.dataset.result;
    page.querySelector("a[rel=next]").focus();
  }
  answer.hidden = false;
  answer.scrollIntoView({ block: "center" });
  return true;
}

document.addEventListener("click", (event) => {
  if (event.target.matches(".choices button")) {
    revealAnswer(currentPage(), event.target);
  } else if (event.target.matches("a[rel=next]") && revealAnswer(currentPage(), null)) {
    event.preventDefault();
  }
});

document.addEventListener("keydown", (event) => {
  const relations = { ArrowLeft: "prev", PageUp: "prev", ArrowRight: "next", PageDown: "next" };
  const link = currentPage().querySelector(`a[rel=${relations[event.key]}]`);
  if (link && !event.altKey && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    link.click();
  }
});
