//===- Terminal.cpp - The status line and colored diagnostics -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Terminal.h"
#include "driver/support/Paths.h"
#include "driver/support/Process.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Locale.h"
#include <condition_variable>
#include <cstring>
#include <map>
#include <sys/ioctl.h>
#include <unistd.h>

using namespace llvm;

namespace transver {
namespace {

struct {
  std::recursive_mutex Lock; ///< Guards the other members and the output.
  std::condition_variable_any Ended;
  std::vector<const Activity *> Activities;
  /// The latest progress of each fuzzer, including those that have ended.
  std::map<std::string, FuzzingProgress> Fuzzers;
  bool IsDrawn = false;
} Screen;

bool isCapableTerminal(raw_ostream &OS) {
  const char *Name = getenv("TERM");
  return OS.is_displayed() && Name && StringRef(Name) != "dumb";
}

void eraseStatusLine() {
  if (std::exchange(Screen.IsDrawn, false))
    errs() << "\r\033[K";
}

std::string describeActivities() {
  std::map<StringRef, std::vector<StringRef>> Engines;
  for (const Activity *A : Screen.Activities) {
    if (!is_contained(Engines[A->Subject], A->Engine))
      Engines[A->Subject].push_back(A->Engine);
    if (const auto Now = FuzzingProgress::read(A->ProgressFile); Now.Executions)
      Screen.Fuzzers[A->ProgressFile] = Now;
  }
  FuzzingProgress Sum;
  for (const auto &Each : Screen.Fuzzers)
    Sum += Each.second;
  std::vector<std::string> Parts;
  if (Sum.Executions)
    Parts.push_back(
        formatv("{0:N} executions, {1} edges", Sum.Executions, Sum.Edges));
  for (const auto &[Subject, Names] : Engines)
    Parts.push_back((Subject.contains('+')
                         ? utostr(Subject.count('+') + 1) + " properties"
                         : Subject.str()) +
                    ": " + join(Names, ", "));
  return join(Parts, " | ");
}

void drawStatusLine(std::chrono::duration<double> Elapsed) {
  // A background job must not overwrite the shell's prompt.
  const pid_t Foreground = tcgetpgrp(STDERR_FILENO);
  if (Screen.Activities.empty() || (Foreground > 0 && Foreground != getpgrp()))
    return;
  winsize Size = {};
  ioctl(STDERR_FILENO, TIOCGWINSZ, &Size);
  const std::string Text =
      formatv("[{0:F1} s] {1}", Elapsed.count(), describeActivities());
  errs() << "\r" + Text.substr(0, (Size.ws_col ? Size.ws_col : 80) - 1) +
                "\033[K";
  Screen.IsDrawn = true;
}

/// Expands tabs, and replaces the characters that would control the terminal.
std::string printableSource(StringRef Text) {
  std::string Result;
  for (const unsigned char C : Text.rtrim('\r'))
    if (C == '\t')
      Result.append(8 - Result.size() % 8, ' ');
    else
      Result += C < ' ' || C == 0x7f ? '?' : static_cast<char>(C);
  return Result;
}

} // namespace

FuzzingProgress FuzzingProgress::read(StringRef Path) {
  struct {
    uint64_t Executions, Edges, LastIncrease;
  } Header;
  const std::string Bytes = readRegularFile(Path);
  if (Bytes.size() < sizeof Header)
    return {};
  std::memcpy(&Header, Bytes.data(), sizeof Header);
  return {Header.Executions, Header.Edges,
          3 * Header.LastIncrease > 2 * Header.Executions};
}

FuzzingProgress &FuzzingProgress::operator+=(const FuzzingProgress &Other) {
  Executions += Other.Executions;
  Edges = std::max(Edges, Other.Edges);
  IsGrowing |= Other.IsGrowing;
  return *this;
}

Activity::Activity(std::string Subject, std::string Engine,
                   std::string ProgressFile)
    : Subject(std::move(Subject)), Engine(std::move(Engine)),
      ProgressFile(std::move(ProgressFile)) {
  const std::lock_guard<std::recursive_mutex> Held(Screen.Lock);
  Screen.Activities.push_back(this);
}

Activity::~Activity() {
  const std::lock_guard<std::recursive_mutex> Held(Screen.Lock);
  Screen.Activities.erase(find(Screen.Activities, this));
  if (Screen.Activities.empty())
    eraseStatusLine();
}

StatusLine::StatusLine() {
  if (!isCapableTerminal(errs()))
    return;
  Painter = std::thread([this, Start = Clock::now()] {
    std::unique_lock<std::recursive_mutex> Held(Screen.Lock);
    while (!Screen.Ended.wait_for(Held, std::chrono::milliseconds(100),
                                  [this] { return IsOver; }))
      drawStatusLine(Clock::now() - Start);
  });
}

StatusLine::~StatusLine() {
  if (!Painter.joinable())
    return;
  {
    const OutputScope Erased;
    IsOver = true;
  }
  Screen.Ended.notify_all();
  Painter.join();
}

OutputScope::OutputScope() : Held(Screen.Lock) { eraseStatusLine(); }

OutputScope::~OutputScope() { outs().flush(); }

bool usesColor(raw_ostream &OS) {
  const char *NoColor = getenv("NO_COLOR");
  return isCapableTerminal(OS) && !(NoColor && *NoColor);
}

std::string styled(raw_ostream &OS, TextStyle Style, const Twine &Text) {
  if (!usesColor(OS))
    return Text.str();
  return ("\033[1;" + Twine(static_cast<int>(Style)) + "m" + Text + "\033[0m")
      .str();
}

void printSourceLine(raw_ostream &OS, StringRef Text, unsigned Number,
                     unsigned Column) {
  constexpr size_t MaxLength = 400;
  if (!OS.is_displayed() || Text.trim().empty() || Text.size() > MaxLength)
    return;
  const std::string Margin = formatv("{0,5} ", Number);
  OS << Margin << "| " << printableSource(Text) << '\n';
  const std::string Before = printableSource(
      Text.take_front(Column ? Column - 1 : Text.find_first_not_of(" \t")));
  const int Width = sys::locale::columnWidth(Before);
  OS.indent(Margin.size()) << "| ";
  OS.indent(Width < 0 ? Before.size() : Width)
      << styled(OS, TextStyle::Success, "^") << '\n';
}

} // namespace transver
